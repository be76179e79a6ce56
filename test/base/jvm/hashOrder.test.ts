import { expect, test } from 'vitest';
import {
  javaHashMapOrder,
  javaIntHashSetOrder,
  javaLongHash,
  javaMapCopyCapacity,
  javaStringHash,
  javaTopicPartitionOrder,
  topicPartitionHash,
} from '../../../src/base/jvm/hashOrder';
import { expectWithinTimeLimit } from '../../soon';
// Answers of JDK 17.
import facts from './facts/hashOrder.json';

test("hash codes match Java's", () => {
  for (const [text, hash, withPartition3] of facts.hashes as [string, number, number][]) {
    expect(javaStringHash(text)).toBe(hash);
    expect(topicPartitionHash(text, 3)).toBe(withPartition3);
  }
  for (const [value, hash] of facts.longs as [number, number][]) expect(javaLongHash(value)).toBe(hash);
});

test("sets of strings have Java's order, also with another initial capacity", () => {
  for (const { in: keys, capacity, out } of facts.strings) expect(javaHashMapOrder(keys, capacity)).toEqual(out);
});

test("sets of integers have Java's order, also if a long bucket enlarges a small table", () => {
  for (const { in: ids, out } of facts.ints) expect(javaIntHashSetOrder(ids)).toEqual(out);
});

test('a repeated key keeps its position', () => {
  expect(javaIntHashSetOrder([16, 0, 16])).toEqual([16, 0]);
});

test("sets of topic-partitions have Java's order", () => {
  for (const { topics, partitions, order } of facts.topicPartitions) {
    const items = Array.from({ length: topics * partitions }, (_, i) => ({
      topic: `topic-${Math.floor(i / partitions)}`,
      partition: i % partitions,
      i,
    }));
    expect(javaTopicPartitionOrder(items).map(({ i }) => i)).toEqual(order);
  }
});

test("a copied map has Java's table size", () => {
  for (const [size, tableSize] of facts.copies as [number, number][]) {
    if (size > 0) expect([size, javaMapCopyCapacity(size)]).toEqual([size, tableSize]);
  }
});

test("ordering many names does not hang, and gives Java's order", () => {
  for (const [n, javaDigest] of facts.many as [number, number][]) {
    const names = Array.from({ length: n }, (_, i) => `topic-${(i * 7919) % 1000003}`);
    const indexOfName = new Map(names.map((name, i) => [name, i]));
    const start = performance.now();
    const ordered = javaHashMapOrder(names);
    expectWithinTimeLimit(performance.now() - start, 1000, undefined, 'wall');
    // The fact file has only a digest of Java's order, because the whole order would be too long.
    let ourDigest = 7n;
    for (const name of ordered) ourDigest = (ourDigest * 1000003n + BigInt(indexOfName.get(name)!)) % 2147483647n;
    expect(Number(ourDigest)).toBe(javaDigest);
  }
});
