import type { RecordType } from './records';

/** Marks record types as ignored in a RecordReaders object, which must list every record type. */
export function nothing<const Types extends readonly RecordType[]>(
  ...types: Types
): Readonly<Record<Types[number], 'nothing'>> {
  const rows: Partial<Record<RecordType, 'nothing'>> = {};
  for (const type of types) rows[type] = 'nothing';
  return rows as Record<Types[number], 'nothing'>;
}
