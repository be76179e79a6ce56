import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import fc from 'fast-check';
import { apiVersions } from '../../src/profiles/apiVersions';
import type { ProfileId } from '../../src/profiles/profile';
import { profiles } from '../../src/profiles/profiles';
import { MessageWriter } from '../../src/wire/bytes';
import { codecOf } from '../../src/wire/codec';
import { messages } from '../../src/wire/schema';
import { ServedCluster } from '../oracle/servedCluster';
import { anyOf } from './anyMessage';
import { RawClient } from './served';

/*
 * npm run fuzz:wire -- MINUTES [SEED]: sends random data to kafka-lab serve: random bytes, every request in every
 * version with random values, and such requests with wrong bytes, missing ends or wrong lengths. Meanwhile the server
 * must answer other clients and report no bug of its own. At the end it must not need more memory.
 */

const minutes = Number(process.argv[2] ?? 30);
const firstSeed = Number(process.argv[3] ?? Date.now() % 2 ** 31);
/** Number of parallel connections. */
const atOnce = 16;
/** Offset of the ports, so that a real cluster can run at the same time. */
const portOffset = 20_000;
const firstPort = 9092 + portOffset;
/** How long an answer may take on a busy machine, ms. */
const patienceMs = 20_000;
/** How much memory the server may add after the first fifth of the time, because its cluster grows, bytes. */
const mostGrowth = 100 * 2 ** 20;

/** A request with random values in a random version, with its length. */
function request(profile: ProfileId, seed: number): Buffer {
  const offered = apiVersions(profile).filter(({ key, range }) => range && messages.has(key));
  const { key, range } = offered[seed % offered.length]!;
  const message = messages.get(key)!();
  const version = range!.min + (Math.floor(seed / offered.length) % (range!.max - range!.min + 1));
  const isFlexible = version >= message.flexibleFrom;
  const [value] = fc.sample(anyOf(message.request, version), { seed, numRuns: 1 });
  const to = new MessageWriter();
  to.int32(0);
  to.int16(key);
  to.int16(version);
  to.int32(seed);
  to.size(4, false, 16);
  to.rawText('fuzz');
  if (isFlexible) to.unsignedVarint(0);
  codecOf(message.request, version, isFlexible).write(to, value);
  to.patchInt32(0, to.length - 4);
  return Buffer.from(to.toBuffer());
}

/** The data for one connection. */
function nonsense(profile: ProfileId, seed: number): Buffer {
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
  client.socket.write(nonsense(profile, seed));
  // Without an answer by now, the server waits for the rest of the request, or the client for an event.
  await Promise.race([client.closed, wait(50)]);
  client.socket.destroy();
}

/** Returns the problem if the server does not answer a valid request. */
async function illness(port: number): Promise<string | undefined> {
  try {
    const client = await RawClient.connect(port);
    const late = wait(patienceMs, 'no answer came');
    const answered = client.ask('ApiVersions', 0, {}).then(() => undefined);
    const outcome = await Promise.race([answered, late]);
    client.socket.destroy();
    return outcome;
  } catch (error) {
    return String(error);
  }
}

const extraStateOf = (id: number) =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))![1]) * 1024;

/** Runs the test for one profile. Returns the problems. */
async function play(profile: ProfileId, untilMs: number, seed: number): Promise<readonly string[]> {
  const cluster = new ServedCluster();
  const [begunMs, faults] = [Date.now(), new Set<string>()];
  let [next, early] = [seed, 0];
  try {
    cluster.lab('init', '--profile', profile);
    await cluster.serve('--port-offset', String(portOffset));
    while (Date.now() < untilMs) {
      const round = Array.from({ length: atOnce }, () => next++);
      await Promise.all(round.map((each) => send(profile, firstPort + (each % 3), each)));
      const problem = await illness(firstPort);
      const told = [...(cluster.news().match(/^kafka-lab: .*/gm) ?? []), ...(problem ? [problem] : [])];
      for (const line of told) if (!faults.has(line)) console.log(`${line} (${profile}, seeds ${round[0]} and on)`);
      for (const line of told) faults.add(line);
      if (Date.now() < begunMs + (untilMs - begunMs) / 5) early = extraStateOf(cluster.pid);
    }
    const late = extraStateOf(cluster.pid);
    const [from, to] = [early, late].map((bytes) => Math.round(bytes / 2 ** 20));
    console.log(`${profile}: ${next - seed} connections from seed ${seed} on, memory ${from} MB, at the end ${to} MB`);
    return [...faults, ...(early > 0 && late > early + mostGrowth ? [`${profile}: memory grew`] : [])];
  } finally {
    await cluster.close();
  }
}

const ids = Object.keys(profiles) as ProfileId[];
const wrong: string[] = [];
for (const [index, id] of ids.entries())
  wrong.push(...(await play(id, Date.now() + (minutes / ids.length) * 60_000, firstSeed + index * 1_000_000)));
for (const line of wrong) console.log(line);
process.exit(wrong.length === 0 ? 0 : 1);
