import { countPhrase, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';
import type { Scene } from '../scene';
import { describeController, describeGroupLag, processName } from './descriptions';
import { hinted, moveThrough } from './hints';
import { Legend } from './legend';
import { type ActionHandler, Menu, type MenuItem } from './menu';
import { Monitor } from './monitor';
import { type Shown, type Story, withLastEvent } from './story';
import { useTranslate } from './translation';

const maxGroups = 6;
const maxZnodes = 12;
const maxMetadataRecords = 5;
const maxFrames = 8;
const maxEventsPerFrame = 4;

const zooKeeperHint =
  'ZooKeeper knows which brokers are alive, which one is the controller, and which one leads each partition.';

interface DrawerProps extends Shown {
  readonly onAction: ActionHandler;
}

/** The details beside or below the lanes: controllers, metadata, consumer groups, events, alerts and the legend. */
export function Drawer({
  onAction,
  opensMetadata,
  subject,
  ...shown
}: DrawerProps & { readonly opensMetadata: boolean; readonly subject: string | undefined }) {
  const translate = useTranslate();
  const { kafkaVersion, mode, clusterId } = shown.scene;
  return (
    <section class="drawer" tabIndex={0} onKeyDown={moveThrough} aria-label={translate(['Details of the cluster'])}>
      <Quorum {...shown} onAction={onAction} />
      <Metadata {...shown} isOpen={opensMetadata} />
      <Groups scene={shown.scene} />
      <Events {...shown} />
      <Monitor {...shown} />
      <Legend {...shown} subject={subject} />
      <p {...hinted(translate(['Cluster {0}. kafka-lab simulates Kafka {1}.', clusterId, kafkaVersion]))}>
        <b>Kafka {kafkaVersion}</b> {{ kraft: 'KRaft', zookeeper: 'ZooKeeper' }[mode]}
      </p>
    </section>
  );
}

/** The KRaft controllers. With ZooKeeper, `controllers` is empty, and the broker that is the controller is shown. */
function Quorum({ onAction, ...shown }: DrawerProps) {
  const translate = useTranslate();
  const { controllers, controller, zooKeeperProblem } = shown.scene;
  const withLastElection = (description: Phrase) =>
    withLastEvent(description, shown, ({ kind }) => kind === 'controller');
  const role = 'With ZooKeeper one of the brokers is the controller. It elects the leaders of partitions.';
  if (controllers.length === 0)
    return (
      <section>
        <h2>{translate(['Controller'])}</h2>
        <p {...hinted(translate(withLastElection([role])))}>
          {translate([
            '{0}, epoch {1}',
            controller.id === null ? ['none'] : ['broker {0}', controller.id],
            controller.epoch,
          ])}
        </p>
        {zooKeeperProblem && <p>{translate(zooKeeperProblem)}</p>}
      </section>
    );
  return (
    <section>
      <h2>{translate(['Controllers'])}</h2>
      <ul class="quorum">
        {controllers.map((node) => {
          const { id, process, votes } = node;
          const isActive = controller.id === id && controller.available;
          const description = describeController(node, isActive);
          const standbyLabel: Phrase = process === 'running' ? [votes ? 'voter' : 'observer'] : processName(node);
          return (
            <li
              key={id}
              class={isActive ? 'voter active' : 'voter'}
              data-status={process}
              {...hinted(translate(isActive ? withLastElection(description) : description))}
            >
              <Menu owner={['controller {0}', id]} items={[controllerItem(node)]} onAction={onAction}>
                <b>{id}</b> <small>{translate(isActive ? ['active'] : standbyLabel)}</small>
              </Menu>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function controllerItem({ id, process }: Scene['controllers'][number]): MenuItem {
  if (process === 'paused')
    return { label: ['resume'], action: { name: 'resume', id }, hint: shellLine`kafka-lab fault resume ${id}` };
  const verb = process === 'running' ? 'kill' : 'start';
  return {
    label: [verb],
    action: { name: `${verb}-controller`, id },
    hint: shellLine`kafka-lab controller ${verb} ${id}`,
  };
}

function Groups({ scene: { groups, partitions } }: { readonly scene: Scene }) {
  const translate = useTranslate();
  if (groups.length === 0) return null;
  return (
    <section>
      <h2>{translate(['Consumer groups'])}</h2>
      {groups.slice(0, maxGroups).map((each) => (
        <p key={each.group} {...hinted(translate(groupPhrase(each)))}>
          <strong>{each.group}</strong> {each.state},{' '}
          <span class={each.lag > 0 ? 'lag' : ''}>{translate(describeGroupLag(each, partitions))}</span>
        </p>
      ))}
    </section>
  );
}

function groupPhrase({ group, state, members, coordinator, place, offsets }: Scene['groups'][number]): Phrase {
  if (coordinator === null) return ['Group {0} has no coordinator, because {1} has no working leader.', group, place];
  const summary: Phrase = [
    'Group {0} is {1} and has {2}. Its coordinator is broker {3}.',
    group,
    state,
    countPhrase(members, 'member'),
    coordinator,
  ];
  const positions = joinPhrases(
    offsets.map(({ topic, partition, offset }): Phrase => ['offset {0} of {1}', offset, `${topic}-${partition}`]),
    '{0}, {1}',
  );
  return positions === undefined ? summary : ['{0} It continues at {1}.', summary, positions];
}

/** The stored metadata: ZooKeeper's znodes, or the log of the KRaft quorum. */
function Metadata({ scene: { znodes }, story, frameIndex, isOpen }: Shown & { readonly isOpen: boolean }) {
  const translate = useTranslate();
  if (znodes.length > 0)
    return (
      <details class="tree" open={isOpen}>
        <summary data-hint={translate([zooKeeperHint])}>ZooKeeper</summary>
        {znodes.slice(0, maxZnodes).map(({ path, data }) => (
          <div key={path} {...hinted(`${path} = ${data}`)}>
            {path.replace(/^\/brokers/, '')} <small>{data}</small>
          </div>
        ))}
      </details>
    );
  const records: Story['frames'][number]['metadata'][number][] = [];
  for (let index = frameIndex; index >= 0 && records.length < maxMetadataRecords; index--)
    records.unshift(...(story.frames[index]?.metadata ?? []));
  if (records.length === 0) return null;
  return (
    <details class="records" open={isOpen}>
      <summary
        data-hint={translate([
          'The controllers write every decision into this log, and the brokers read it (__cluster_metadata).',
        ])}
      >
        {translate(['Metadata log'])}
      </summary>
      {records.slice(-maxMetadataRecords).map(({ offset, type, fields }) => {
        const text = Object.entries(fields)
          .map(([name, value]) => `${name}=${Array.isArray(value) ? `[${value.join()}]` : value}`)
          .join(' ');
        return (
          <div key={offset} {...hinted(translate(['Record {0} of the metadata log, {1}: {2}', offset, type, text]))}>
            {offset} {type.replace(/Record$/, '')} <small>{text}</small>
          </div>
        );
      })}
    </details>
  );
}

/** The latest events, newest first. */
function Events({ story, frameIndex }: Shown) {
  const translate = useTranslate();
  const frames = story.frames
    .slice(0, frameIndex + 1)
    .filter(({ events }) => events.length > 0)
    .slice(-maxFrames)
    .reverse();
  return (
    <section class="events">
      <h2>{translate(['What happened'])}</h2>
      <ol>
        {frames.map((frame) => (
          <li key={frame.events[0]!.offset} data-weight={frame.weight}>
            {frame.weight === 'trouble' && (
              <b class="sign" role="img" aria-label={translate(['alert'])}>
                ▲
              </b>
            )}
            {frame.events.slice(0, maxEventsPerFrame).map(({ offset, subject, what, count }) => (
              <div key={`${offset} ${subject}`}>
                {count > 1
                  ? translate([
                      '{0} similar events, such as {1}',
                      count,
                      `${subject} ${what.replaceAll(' -> ', ' → ')}`,
                    ])
                  : [<strong key="subject">{subject}</strong>, ` ${what.replaceAll(' -> ', ' → ')}`]}
              </div>
            ))}
            {frame.events.length > maxEventsPerFrame && (
              <div>{translate(['and {0} more', frame.events.length - maxEventsPerFrame])}</div>
            )}
            <small>{frame.why}</small>
          </li>
        ))}
      </ol>
    </section>
  );
}
