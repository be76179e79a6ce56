import { offsetsTopic } from '../../../../sim/model/topicNames';
import { answersClients } from '../model/goals';
import { type Accident, momentAfter } from './episodes';
import { addAccident, askedBrokerId, clusterCommands, outsideClientLines } from './script';
import { lab, type ScriptCommand, type ScriptLine, ScriptWriter, serverOption } from './scriptWriter';

/**
 * An accident that stops the writes to `__consumer_offsets`, as a consumer meets it. The consumer's own topic is on a
 * broker that does not fail.
 */
export function groupScriptOf(accident: Accident, topic: string): readonly ScriptLine[] {
  const { cluster: end } = momentAfter(accident.start, accident.episodes);
  const brokers = end.nodes.filter(({ member }) => !member.isSeparate);
  const survivor = brokers.find((broker) => answersClients(broker) && broker.hasSession);
  const survivorId = survivor?.id ?? brokers.length + 1;
  const writer = new CommitWriter(topic);
  writer.lines.push(
    ...clusterCommands(end.facts, offsetsTopic, ['offsets.topic.num.partitions=1']),
    ...(survivor ? [] : [lab('broker add')]),
    { command: `kafka-topics ${serverOption(1)} --create --topic ${topic} --replica-assignment ${survivorId}` },
    lab(`produce ${topic} record-1 record-2`),
    { comment: ['A group reads the first record, and commits its offset'] },
    groupConsumer(1, topic),
  );
  addAccident(writer, accident, ['The topic still has a leader, but the group gets no record']);
  const askedId = survivor ? askedBrokerId(end, 'stop', writer) : survivorId;
  return [
    ...writer.lines,
    ...outsideClientLines(end),
    { ...groupConsumer(askedId, topic), outcome: 'may-fail', lacks: 'record-' },
  ];
}

function groupConsumer(brokerId: number, topic: string, group = 'readers'): ScriptCommand {
  const options = `--topic ${topic} --group ${group} --from-beginning --max-messages 1 --timeout-ms 60000`;
  return { command: `kafka-console-consumer ${serverOption(brokerId)} ${options}` };
}

/** No producer may write to the offsets topic, so another group does. */
class CommitWriter extends ScriptWriter {
  constructor(private readonly readTopic: string) {
    super(offsetsTopic);
  }

  protected override write(_cluster: unknown, leaderId: number): ScriptCommand {
    return groupConsumer(leaderId, this.readTopic, 'others');
  }
}
