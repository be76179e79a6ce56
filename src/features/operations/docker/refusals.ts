import { type Message, offering, type Phrase } from '../../../base/text/phrase';
import type { Project } from '../../../sim/model/containers';
import { CliRefusal } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';

/** What to type in place of a refused line. A pattern matches the words after "docker" or "docker compose". */
const substitutes: readonly (readonly [RegExp, Phrase])[] = [
  [/^(?:stats|top)\b/, 'kafka-lab metrics'],
  [/^events\b/, 'kafka-lab events'],
  [/^attach\b/, 'docker logs -f CONTAINER'],
  [/^logs --(?:since|until)$/, 'kafka-lab log ID'],
  [/^(?:commit|export|checkpoint)\b/, 'kafka-lab snapshot save NAME'],
  [/^(?:port|ls|images|image ls|wait)\b/, 'docker ps -a'],
  [/^(?:network|volume) (?:inspect|ls)\b/, 'docker compose config'],
  [/^volume rm\b/, 'kafka-lab fault lose-disk ID'],
  [/^scale\b/, offering('outage', 'docker compose up -d --scale SERVICE=NUMBER')],
  [/^create\b/, offering('outage', 'docker compose up --no-start')],
  [/^exec (?:-d|--detach)$/, 'docker exec CONTAINER COMMAND &'],
  [/^run --mount$/, 'docker run -v SOURCE:TARGET'],
  [/^run --(?:link|add-host)\b/, 'docker run --network NETWORK'],
  [/^run .*(?:kcat|kafkacat)\b/, 'kafka-console-consumer, kafka-console-producer, kafka-topics --describe'],
  [/^run .*pumba\b|^exec tc$/, 'kafka-lab fault delay ID 200ms'],
  [/^exec df$/, 'kafka-log-dirs --describe'],
  [/^exec iptables$/, 'kafka-lab fault cut ID'],
  [/^exec p?kill$/, offering('outage', 'docker kill -s TERM CONTAINER')],
];

/** Adds the command with a similar effect to a message, if there is one. @param typed such as "docker stats" */
export function withSubstitute(typed: string, message: Message, otherwise = message): Message {
  const words = typed.replace(/^docker (?:compose )?/, '');
  const substitute = substitutes.find(([pattern]) => pattern.test(words))?.[1];
  return substitute === undefined ? otherwise : ['{0}. For a similar effect: {1}', message, substitute];
}

/** Adds a container that has Kafka's tools to a message, if there is one. */
export function withToolsContainer({ containers }: Project, message: Message): Message {
  const withTools = containers.filter(
    ({ tools, program }) => tools && program.kind !== 'other' && program.kind !== 'zookeeper',
  );
  const found = withTools.find(({ state }) => state === 'running') ?? withTools[0];
  if (!found) return message;
  const enter = suggested`docker exec -it ${found.name} bash`;
  const command =
    found.state === 'running'
      ? enter
      : offering('outage', suggested`docker compose up -d && docker exec -it ${found.name} bash`);
  return ["{0}. For Kafka's tools, use: {1}", message, command];
}

/** The simulated Docker lacks a command or an option, so a test cannot expect this refusal. */
export class NotSimulated extends CliRefusal {}

/** The refusal of a command or an option. @param substitute replaces the usual one */
export function notSimulated(typed: string, substitute?: string): CliRefusal {
  const message: Message = ['kafka-lab does not simulate {0}', typed];
  return new NotSimulated(
    substitute ? ['{0}. For a similar effect: {1}', message, substitute] : withSubstitute(typed, message),
  );
}
