import { expect, test } from 'vitest';
import { followLogStart, truncateAndFetch, truncationBetween } from '../../../src/sim/rules/truncation';
import { log } from './examples';

const epochs = { 0: 0, 2: 5 };
const leader = log(7, epochs, { highWatermark: 4 });

test.each([
  ['has the whole log', log(7, epochs), 7],
  ['is behind', log(3), 3],
  ['has records of an epoch that the leader lacks', log(9, { 0: 0, 1: 4 }), 4],
  ['has more records of an old epoch', log(6), 5],
])("a follower that %s gets the leader's log, and confirms only what it had", (_, follower, fetchedOffset) => {
  expect(truncateAndFetch(leader, { ...follower, broker: 2 })).toEqual({ ...leader, broker: 2, fetchedOffset });
});

test.each([
  [
    'lacks deleted records',
    { ...leader, startOffset: 5 },
    log(2),
    { startOffset: 5, fetchedOffset: 5, firstSegment: 5 },
  ],
  [
    'truncates to before its first segment',
    log(2, { 1: 0 }),
    log(4, { 0: 0 }, { firstSegment: 4 }),
    { firstSegment: 0 },
  ],
  ['keeps its own first segment', leader, log(4, { 0: 0 }, { firstSegment: 2 }), { firstSegment: 2 }],
  [
    'has deleted more than the leader',
    leader,
    log(4, { 0: 0 }, { startOffset: 4, firstSegment: 4 }),
    { startOffset: 4, firstSegment: 4 },
  ],
  [
    'has deleted a part of a segment',
    leader,
    log(4, { 0: 0 }, { startOffset: 3 }),
    { startOffset: 3, firstSegment: 0 },
  ],
  ['truncates to before its start', leader, log(9, { 0: 0, 1: 4 }, { startOffset: 6 }), { startOffset: 4 }],
  ['deletes the same segments', { ...leader, startOffset: 3, firstSegment: 3 }, log(4), { firstSegment: 3 }],
])('the start of the log of a follower that %s', (_, leaderLog, follower, expected) => {
  expect(truncateAndFetch(leaderLog, follower)).toMatchObject(expected);
});

test.each([
  ['has deleted more', log(7, epochs, { startOffset: 6 }), { startOffset: 6, endOffset: 7, firstSegment: 0 }],
  ['has that offset', log(7, epochs, { highWatermark: 2 }), { startOffset: 5, endOffset: 7, highWatermark: 5 }],
  ['ends at that offset', log(5), { startOffset: 5, endOffset: 5, firstSegment: 3 }],
  ['ends before it', log(2), log(5, { 0: 0 }, { startOffset: 5, firstSegment: 5, highWatermark: 5, fetchedOffset: 5 })],
])('an empty fetch brings the log start 5 to a follower that %s', (_, follower, expected) => {
  expect(followLogStart({ ...leader, startOffset: 5 }, follower, 3)).toMatchObject(expected);
});

test.each([
  ['the same end', 7, 200],
  ['another end', 6, 100],
])('the size of a follower whose copied log had %s as that of the leader', (_, endOffset, bytes) => {
  const copiedLeader = { ...leader, original: { endOffset: 7, bytes: 100 } };
  const follower = { ...leader, original: { endOffset, bytes: 200 } };
  expect(truncateAndFetch(copiedLeader, follower).original).toEqual({ endOffset: 7, bytes });
});

test.each([
  ['grows', log(3), log(7, epochs), undefined],
  ['gets shorter', log(6), log(4), { broker: 1, fromOffset: 4, endOffset: 6 }],
  ['gets other records', log(6), log(7, epochs), { broker: 1, fromOffset: 5, endOffset: 6 }],
])('the records that are removed from a log that %s', (_, before, after, expected) => {
  expect(truncationBetween(before, after)).toEqual(expected);
});
