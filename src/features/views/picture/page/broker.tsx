import { fixedCommand, type Phrase } from '../../../../base/text/phrase';
import type { SceneBroker } from '../scene';
import { brokerStatus, describeBroker, isCutOff, processName } from './descriptions';
import { Menu } from './menu';
import type { Setting } from './setting';
import { withLastEvent } from './story';
import { useTranslate } from './translation';

const faultLabels: Readonly<Partial<Record<NonNullable<SceneBroker['fault']>, Phrase>>> = {
  'slow-follower': ['slow'],
  cut: ['link cut'],
  delay: ['slow link'],
  'failed-dir': ['disk failed'],
  'offline-dir': ['disk failed'],
  'full-disk': ['disk full'],
};

/** What is wrong with a broker. Undefined if it is alive and has no fault. */
function troubleOf(broker: SceneBroker, isQuestionOpen: boolean): Phrase | undefined {
  const { process, state, sessionLeftMs, fault } = broker;
  const ending: Phrase = broker.hasLostPower ? ['no power'] : processName(broker);
  if (state === 'silent' && sessionLeftMs !== null && !isQuestionOpen)
    return ['{0}, noticed in {1} s', ending, Math.ceil(sessionLeftMs / 1000)];
  if (isCutOff(broker)) return ['cut off'];
  if (process !== 'running') return ending;
  if (fault && faultLabels[fault]) return faultLabels[fault];
  if (state !== 'alive') return ['joining'];
  return broker.catchingUpUntilMs === undefined ? undefined : ['catching up'];
}

const actionHints = {
  stop: ['Shut broker {0} down cleanly. Other brokers take over its partitions first ({1}).', 'broker', 'stop'],
  kill: ['Kill broker {0}. The cluster notices later ({1}).', 'broker', 'kill'],
  'power off': ['Cut the power. Broker {0} loses the records that are only in memory ({1}).', 'fault', 'power-off'],
  pause: ['Freeze broker {0}, like a long garbage collection ({1}).', 'fault', 'pause'],
  slow: ['Broker {0} stops fetching, so it falls behind ({1}).', 'fault', 'slow-follower'],
  repair: ['End the faults of broker {0} ({1}).', 'fault', 'clear'],
  start: ['Start broker {0}. It joins and catches up ({1}).', 'broker', 'start'],
  resume: ['Resume broker {0} ({1}).', 'fault', 'resume'],
} as const;

function hintOf(action: keyof typeof actionHints, id: number): Phrase {
  const [sentence, group, verb] = actionHints[action];
  return [sentence, id, fixedCommand`kafka-lab ${group} ${verb} ${id}`];
}

function actionsFor({ process, fault, hasLostPower }: SceneBroker): readonly (keyof typeof actionHints)[] {
  if (process === 'running')
    return ['stop', 'kill', 'power off', 'pause', fault === 'slow-follower' ? 'repair' : 'slow'];
  if (process === 'paused') return ['resume', 'kill', 'power off'];
  // The page cache outlives a killed process.
  return process === 'killed' && !hasLostPower ? ['start', 'power off'] : ['start'];
}

interface BrokerProps extends Setting {
  readonly broker: SceneBroker;
  /** The role of its replica, if it is the head of a lane. */
  readonly role?: Phrase | undefined;
  /** It still acts as the leader, although another one was elected. */
  readonly isStale?: boolean;
  /** It is the head of the leader's lane. */
  readonly isLeader?: boolean;
}

/** A broker's name, its container, its trouble and its menu. */
export function Broker({ role, isStale, isLeader, shown, onAction, isQuestionOpen, ...props }: BrokerProps) {
  const translate = useTranslate();
  const inFrame = shown.story.frames[shown.frameIndex]?.scene.brokers.find(({ id }) => id === props.broker.id);
  const hasLostPower = props.broker.process === 'killed' && inFrame?.hasLostPower;
  const broker = { ...props.broker, ...(hasLostPower && { hasLostPower }) };
  const { id, container } = broker;
  const { controller, controllers } = shown.scene;
  const name: Phrase = ['broker {0}', id];
  // A leader fetches nothing, so it is neither slow nor catching up.
  const fault = isLeader && broker.fault === 'slow-follower' ? undefined : broker.fault;
  const catchingUpUntilMs = isLeader ? undefined : broker.catchingUpUntilMs;
  const ownTrouble = troubleOf({ ...broker, fault, catchingUpUntilMs }, isQuestionOpen);
  const trouble: Phrase | undefined = ownTrouble && isStale ? ['{0}, still leads', ownTrouble] : ownTrouble;
  const items = actionsFor(broker).map((action) => ({
    label: [action] as const,
    action: { name: action, id },
    hint: hintOf(action, id),
  }));
  // The long label of a silent broker needs all the room.
  const isSilent = broker.state === 'silent';
  const labels = [
    container,
    role && !trouble && translate(role),
    // `controllers` has only KRaft's controllers.
    controllers.length === 0 && controller.id === id && translate(['controller']),
  ];
  return (
    <div
      class="broker"
      data-status={brokerStatus(broker)}
      data-troubled={trouble !== undefined}
      data-broker={id}
      data-hint={translate(withLastEvent(describeBroker(broker), shown, ({ node }) => node === id))}
    >
      <Menu owner={name} items={items} onAction={onAction}>
        <b>{translate(name)}</b>{' '}
        <small>
          {trouble && <em class={isSilent || isStale ? 'long' : ''}>{translate(trouble)}</em>}{' '}
          {!isSilent && labels.filter(Boolean).join(' · ')}
        </small>
      </Menu>
    </div>
  );
}
