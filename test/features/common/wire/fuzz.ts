import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import fc from 'fast-check';
import { apiVersions } from '../../../../src/base/profiles/apiVersions';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { profiles } from '../../../../src/base/profiles/profiles';
import { codecOf } from '../../../../src/base/protocol/codec';
import { MessageWriter } from '../../../../src/base/protocol/messageBytes';
import { messages } from '../../../../src/features/common/wire/messages';
import { ServedCluster } from '../../../oracle/servedCluster';
import { anyOf } from './anyMessage';
import { freePortOffset, RawClient } from './served';

/*
 * npm run test:long -- fuzz MINUTES [SEED]: sends random data to kafka-lab serve: random bytes, every request in every
 * version with random values, and such requests with wrong bytes, missing ends or wrong lengths. Meanwhile the server
 * must answer other clients and report no bug of its own. Its memory may grow only by a limited amount.
 */

const minutes = Number(process.argv[2] ?? 5);
const firstSeed = Number(process.argv[3] ?? Date.now() % 2 ** 31);
const parallelConnections = 16;
const portOffset = freePortOffset();
const firstPort = 9092 + portOffset;
/** How long an answer may take on a busy machine, ms. */
const answerTimeoutMs = 20_000;
/** How much the server's memory may grow after the first fifth of the run, bytes. It grows because the cluster does. */
const maxGrowthBytes = 100 * 2 ** 20;

/** A request with random values in a random version, including its length prefix. */
function request(profile: ProfileId, seed: number): Buffer {
  const offered = apiVersions(profile).filter(({ key, range }) => range && messages.has(key));
  const { key, range } = offered[seed % offered.length]!;
  const message = messages.get(key)!();
  const version = range!.min + (Math.floor(seed / offered.length) % (range!.max - range!.min + 1));
  const isFlexible = version >= message.flexibleFrom;
  const [value] = fc.sample(anyOf(message.request, version), { seed, numRuns: 1 });
  const to = new MessageWriter();
  // The length (set below), then the header: API key, version, correlation id, client id and tagged fields.
  to.int32(0);
  to.int16(key);
  to.int16(version);
  to.int32(seed);
  to.size('fuzz'.length, /* isFlexible */ false, /* bits */ 16);
  to.rawText('fuzz');
  if (isFlexible) to.unsignedVarint(0);
  codecOf(message.request, version, isFlexible).write(to, value);
  to.patchInt32(0, to.length - 4);
  return Buffer.from(to.toBuffer());
}

/** The data for one connection. */
function fuzzData(profile: ProfileId, seed: number): Buffer {
  const [bytes] = fc.sample(fc.uint8Array({ maxLength: 2000 }), { seed, numRuns: 1 });
  const whole = request(profile, seed);
  switch (seed % 5) {
    case 0:
      return Buffer.from(bytes!);
    case 1: {
      const length = Buffer.alloc(4);
      length.writeInt32BE(bytes!.length);
      return Buffer.concat([length, bytes!]);
    }
    case 2:
      // Change some bytes, including counts, lengths and tags.
      for (const [index, byte] of bytes!.subarray(0, 3).entries())
        whole[4 + ((seed * (index + 7)) % (whole.length - 4))] = byte;
      return whole;
    case 3:
      return whole.subarray(0, seed % whole.length);
    default:
      return whole;
  }
}

async function send(profile: ProfileId, port: number, seed: number): Promise<void> {
  const client = await RawClient.connect(port);
  client.socket.write(fuzzData(profile, seed));
  // The connection may stay open: for example, the server waits for the rest of the request, or delays its response.
  await Promise.race([client.closed, wait(50)]);
  client.socket.destroy();
}

/** Returns the problem if the server does not answer a valid request. */
async function healthProblem(port: number): Promise<string | undefined> {
  try {
    const client = await RawClient.connect(port);
    const late = wait(answerTimeoutMs, 'no answer came');
    const answered = client.ask('ApiVersions', 0, {}).then(() => undefined);
    const outcome = await Promise.race([answered, late]);
    client.socket.destroy();
    return outcome;
  } catch (error) {
    return String(error);
  }
}

/** The resident memory (RSS) of a process, bytes. */
const residentBytesOf = (id: number) =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))![1]) * 1024;

/** Runs the test for one profile. Returns the problems. */
async function fuzzProfile(profile: ProfileId, untilMs: number, seed: number): Promise<readonly string[]> {
  const cluster = new ServedCluster();
  const [begunMs, problems] = [Date.now(), new Set<string>()];
  let [nextSeed, earlyBytes] = [seed, 0];
  try {
    cluster.lab('init', '--profile', profile);
    await cluster.serve('--port-offset', String(portOffset));
    while (Date.now() < untilMs) {
      const round = Array.from({ length: parallelConnections }, () => nextSeed++);
      await Promise.all(round.map((each) => send(profile, firstPort + (each % 3), each)));
      const problem = await healthProblem(firstPort);
      if (problem) {
        // The last output of a server that has ended may still be in its pipe.
        await wait(1000);
        return [...problems, `${problem} (${profile}, seeds ${round[0]} and on)\n${cluster.takeOutput()}`];
      }
      const newProblems = cluster.takeOutput().match(/^kafka-lab: .*/gm) ?? [];
      for (const line of newProblems)
        if (!problems.has(line)) console.log(`${line} (${profile}, seeds ${round[0]} and on)`);
      for (const line of newProblems) problems.add(line);
      if (Date.now() < begunMs + (untilMs - begunMs) / 5) earlyBytes = residentBytesOf(cluster.pid);
    }
    const late = residentBytesOf(cluster.pid);
    const [from, to] = [earlyBytes, late].map((bytes) => Math.round(bytes / 2 ** 20));
    console.log(
      `${profile}: ${nextSeed - seed} connections from seed ${seed} on, memory ${from} MB, at the end ${to} MB`,
    );
    return [...problems, ...(earlyBytes > 0 && late > earlyBytes + maxGrowthBytes ? [`${profile}: memory grew`] : [])];
  } finally {
    await cluster.close();
  }
}

const ids = Object.keys(profiles) as ProfileId[];
const allProblems: string[] = [];
for (const [index, id] of ids.entries())
  allProblems.push(
    ...(await fuzzProfile(id, Date.now() + (minutes / ids.length) * 60_000, firstSeed + index * 1_000_000)),
  );
for (const line of allProblems) console.log(line);
process.exit(allProblems.length === 0 ? 0 : 1);
