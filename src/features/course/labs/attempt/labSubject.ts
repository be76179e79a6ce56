/** What a lab can be about. The page's picture puts the subject in front. */
export const labSubjects = [
  'partitions',
  'keys',
  'consumers',
  'leader',
  'isr',
  'high-watermark',
  'truncation',
  'transactions',
  'compaction',
  'controllers',
  'disks',
] as const;

export type LabSubject = (typeof labSubjects)[number];
