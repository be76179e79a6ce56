import { expect, onTestFinished, test } from 'vitest';
import { profiles } from '../../../../src/base/profiles/profiles';
import { parseSavedOutput } from '../../../../src/features/otherClusters/copies/readSaved';
import { ReplayShell } from '../../../conformance/replayShell';
import { generatedFolder } from '../../../conformance/sample';
import { commandsOf, readTranscript, recordings } from '../../../conformance/transcript';

/** ZooKeeper accepts a replica on broker -1. A copy refuses such a topic, because it cannot have that broker. */
function withoutNegativeIds(lines: readonly string[]): readonly string[] {
  const topicOf = (line: string) => /Topic: (\S+)/.exec(line)?.[1];
  const refused = lines.filter((line) => line.includes('Replicas: -')).map(topicOf);
  return lines.filter((line) => !refused.includes(topicOf(line)));
}

/** The different outputs of `kafka-topics --describe` that no other program has edited. */
function descriptionsOf(profile: string): ReadonlySet<string> {
  const commands = [...recordings(), ...recordings(generatedFolder)]
    .filter((recording) => recording.profile === profile)
    .flatMap(({ path }) => commandsOf(readTranscript(path)))
    .filter(({ text, exitCode }) => /^kafka-topics[^|;]* --describe[^|;]*$/.test(text) && exitCode === 0);
  return new Set(
    commands
      .map(({ out }) => `${withoutNegativeIds(out).join('\n')}\n`)
      .filter((text) => text.includes('\tPartition: ')),
  );
}

test.each(Object.keys(profiles))('every recorded description of %s loads', async (profile) => {
  const shell = new ReplayShell();
  onTestFinished(() => shell.remove());
  const descriptions = descriptionsOf(profile);
  expect(descriptions.size).toBeGreaterThan(0);
  const refused: string[] = [];
  const copiedShapes = new Set<string>();
  for (const text of descriptions) {
    const shapes = text.match(/Leader: .*/g)!.map((line) => line.replace(/\d+/g, 'N'));
    if (parseSavedOutput([{ name: 'saved', text }]).unreadLines.length > 0) refused.push(text);
    // A filter such as --unavailable-partitions prints no whole topic. One copy for each shape of a line is enough.
    else if (text.includes('PartitionCount') && shapes.some((shape) => !copiedShapes.has(shape))) {
      for (const shape of shapes) copiedShapes.add(shape);
      const { exitCode, stderr } = await shell.print(
        `cat > saved; kafka-lab init --force --profile ${profile} --like saved`,
        text,
      );
      if (exitCode !== 0) refused.push(text + stderr);
    }
  }
  expect(refused).toEqual([]);
});
