/** The last two are "broker" and "partition" in Korean. */
const label = /(?:\w+: *|brokers? |partitions? |\ube0c\ub85c\ucee4 ?|\ud30c\ud2f0\uc158 ?)/;

/** No program has a name such as "2,3", "30 h", "Isr: 2", "broker 2" or "orders-1". */
const bareAnswer = new RegExp(`^(?:${label.source}?\\d[\\d, ]*(?:\\p{L}*|\\.)|[a-z]+-\\d+)$`, 'u');

/** The command for a typed line that can only be an answer. @param verb the words after `kafka-lab` */
export const commandForAnswer = (verb: string, line: string): string | undefined =>
  bareAnswer.test(line) ? `kafka-lab ${verb} ${line}` : undefined;
