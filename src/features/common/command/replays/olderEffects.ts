import { type OldEffect, releaseHad, replayedReleaseMeta, thisRelease } from '../../../../base/oldEffects';
import type { Profile } from '../../../../base/profiles/profile';
import { clientVersions } from '../../../../kafka/clients/versions';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';

// The simulation and the clients ask `hasOldEffect`. For a tool's options, a replay changes the command's words.

/** Lets the cluster follow the rules of a release, until the next call. */
export function followRelease({ store }: ClusterSession, release: string): void {
  store.setMeta(replayedReleaseMeta, release === thisRelease ? undefined : release);
}

/** The command line that has today the effect that `words` had in this release. */
export function wordsWithEffectOf(release: string, words: readonly string[]): readonly string[] {
  let replayed = releaseHad(release, 'deleteOffsetsUsesLastGroup') ? withLastGroup(words) : words;
  if (releaseHad(release, 'optionalNumberTakesAnyWord')) replayed = withAttachedTimeout(replayed);
  for (const [effect, setting] of settingsThatActedLikeOne) {
    if (releaseHad(release, effect)) replayed = replayed.map((word) => word.replace(setting, '1'));
  }
  if (!releaseHad(release, 'rateZeroIsUnlimited')) return replayed;
  return replayed.map((word, at) =>
    /(?:^| )--throughput[ =]0$/.test(`${replayed[at - 1]} ${word}`) ? word.replace(/0$/, '-1') : word,
  );
}

/** Values of a producer's settings that had the effect of the value 1. */
const settingsThatActedLikeOne: readonly (readonly [OldEffect, RegExp])[] = [
  ['producerNeedsNoTimeForMetadata', /(?<=(?:^|=)max\.block\.ms=)0$/],
  ['producerSendsOneBatchAtATime', /(?<=(?:^|=)max\.in\.flight\.requests\.per\.connection=)[2-5]$/],
];

/** Like `wordsWithEffectOf`, for a link. Its commands ran with the tools of this profile. */
export function wordsOfLink(release: string, { toolVersion }: Profile, words: readonly string[]): readonly string[] {
  const refusesEmptyServers = words[0] !== 'kafka-lab' && clientVersions[toolVersion].validatesBootstrapList;
  const needsCleaning = refusesEmptyServers && releaseHad(release, 'toolsAcceptEmptyServers');
  return wordsWithEffectOf(release, needsCleaning ? withoutEmptyServers(words) : words);
}

function withAttachedTimeout(words: readonly string[]): readonly string[] {
  const at = words[0] === 'kafka-consumer-perf-test' ? words.findIndex((word) => /^--?timeout$/.test(word)) : -1;
  const value = words[at + 1];
  return at === -1 || value === undefined || /^\d+$/.test(value) ? words : words.toSpliced(at, 2, `--timeout=${value}`);
}

function withLastGroup(words: readonly string[]): readonly string[] {
  if (words[0] !== 'kafka-consumer-groups' || !words.includes('--delete-offsets')) return words;
  const last = words.findLastIndex((word) => /^--group(?:=|$)/.test(word));
  return words.filter((word, at) => at >= last || !(/^--group(?:=|$)/.test(word) || words[at - 1] === '--group'));
}

/** Whether the command may have had another effect in a drill of 1.2.0 than in later ones. */
export function differsInOldestRelease(words: readonly string[]): boolean {
  const endsMove = words[0] === 'kafka-reassign-partitions' && words.some((word) => /^--(?:ca|ad)/.test(word));
  return endsMove || withLastGroup(words).length < words.length;
}

/** The command line without the empty entries in its lists of servers. */
export function withoutEmptyServers(words: readonly string[]): readonly string[] {
  const isServerList = (word: string, index: number) =>
    /^--bootstrap-[a-z]+$/.test(words[index - 1] ?? '') || /^(?:\S*bootstrap\S*=)?[, ]*localhost:\d/.test(word);
  return words.map((word, index) =>
    isServerList(word, index) ? word.replaceAll(/(?<=^|=)[, ]+|, *(?=,|$)/g, '') : word,
  );
}
