import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diffChars } from 'diff';
import { parse } from 'yaml';
import { type ProfileId, profilesSince } from '../../profiles/releases';
import type { Translations } from '../../text/language';
import { languageCodes } from '../../text/language';
import type { SettingsReader } from './readers';

/** An explanation in one language. */
interface Said {
  readonly title: string;
  /** Markdown; `{name}` in it is that configuration's value in the cluster. */
  readonly text: string;
  /** Other common names for it. */
  readonly also?: readonly string[];
}

/** The profiles for which an entry holds. Without them it holds for all. */
interface OfProfiles {
  readonly profiles?: readonly ProfileId[];
}

/** A term of Kafka, as in fixtures/explain/words.yaml. */
export interface Word extends Said, Translations<Said>, OfProfiles {
  readonly word: string;
  /** Commands that show it. They run in a cluster with the topic orders on brokers 1, 2 and 3. */
  readonly see: readonly string[];
  /** Texts that these commands print, in this order. They prove what the explanation says. */
  readonly shows: readonly string[];
  readonly more: readonly string[];
}

/** The effect of a configuration in the simulation, as in fixtures/explain/configs.yaml. */
export interface Decision extends Translations<string>, OfProfiles {
  readonly configs: readonly string[];
  readonly text: string;
}

/** An error message of the tools, as in fixtures/explain/errors.yaml. */
export interface ToolError extends Said, Translations<Said>, OfProfiles {
  /** A regular expression that matches the message within a line. */
  readonly says: string;
  /** Commands that solve the problem. */
  readonly way?: readonly string[];
  /** Commands whose last one prints the error. They run in the same cluster as those of terms. */
  readonly provoke: readonly string[];
}

/** A field in the output of --describe, as in fixtures/explain/fields.yaml. */
export interface Field extends Translations<string> {
  readonly fields: readonly string[];
  readonly text: string;
}

/** The meaning of lines that nodes log, as in fixtures/explain/logs.yaml. */
export interface LogSubject extends Pick<ToolError, 'title' | 'text' | 'way'>, Translations<Said> {
  readonly subject: string;
}

interface Tables {
  readonly logs: readonly LogSubject[];
  readonly words: readonly Word[];
  readonly configs: readonly Decision[];
  readonly errors: readonly ToolError[];
  readonly fields: readonly Field[];
  readonly settings: readonly SettingsReader[];
}

/** Tables by their paths. `kafka-lab shell` answers many questions in one process, so they are read once. */
const tables = new Map<string, unknown>();

/** Reads one of the tables that come with the package. */
export function readTable<Name extends keyof Tables>(installedAt: string, name: Name): Tables[Name] {
  const path = join(installedAt, 'fixtures', 'explain', `${name}.yaml`);
  // `since: 3.9-kraft` stands for this profile and all later ones.
  const withProfiles = ({ since, ...entry }: { readonly since?: ProfileId }) =>
    since ? { ...entry, profiles: [...profilesSince(since)] } : entry;
  if (!tables.has(path)) tables.set(path, (parse(readFileSync(path, 'utf8')) as readonly object[]).map(withProfiles));
  return tables.get(path) as Tables[Name];
}

/** The first entry that holds for a profile. If none does, the first entry. */
export function holdingFor<T extends OfProfiles>(entries: readonly T[], profile: ProfileId): T | undefined {
  return entries.find(({ profiles }) => !profiles || profiles.includes(profile)) ?? entries[0];
}

/** The terms that a spelling means, one for each group of profiles. */
export function findWords(words: readonly Word[], spelling: string): readonly Word[] {
  const wanted = keyOf(spelling);
  const found = words.find(({ word }) => keyOf(word) === wanted) ?? words.find((word) => keysOf(word).includes(wanted));
  return found ? words.filter(({ word }) => word === found.word) : [];
}

/** Returns a function that checks whether a spelling means this term. */
export function spellingsOf(word: Word): (spelling: string) => boolean {
  const keys = new Set(keysOf(word));
  return (spelling) => keys.has(keyOf(spelling));
}

/** The name that a spelling means. */
export function findName(names: Iterable<string>, spelling: string): string | undefined {
  const wanted = keyOf(spelling);
  for (const name of names) if (keyOf(name) === wanted) return name;
  return undefined;
}

/** Most names that are suggested for an unknown one. */
const nearestAtMost = 6;

/**
 * The names that are most similar to an unknown one: first those that contain it, then those with few different
 * characters.
 */
export function nearest(words: readonly Word[], configs: Iterable<string>, spelling: string): readonly string[] {
  const wanted = keyOf(spelling);
  const candidates = [
    ...words.map((word) => ({ name: word.word, keys: keysOf(word) })),
    ...[...configs].map((name) => ({ name, keys: [keyOf(name)] })),
  ];
  const best = new Map<string, number>();
  for (const { name, keys } of candidates)
    for (const key of keys) best.set(name, Math.min(best.get(name) ?? 1, distance(key, wanted)));
  return [...best]
    .filter(([, far]) => far < 0.3)
    .sort(([, one], [, other]) => one - other)
    .slice(0, nearestAtMost)
    .map(([name]) => name);
}

/** Returns a number from 0 (equal) to 1 (nothing in common). */
function distance(key: string, wanted: string): number {
  if (wanted.length > 2 && key.includes(wanted)) return 0.3 - 0.2 * (wanted.length / key.length);
  let other = 0;
  for (const { added, removed, value } of diffChars(key, wanted)) if (added || removed) other += value.length;
  return other / (key.length + wanted.length);
}

function keysOf(entry: Word): readonly string[] {
  const texts = [entry, ...languageCodes.flatMap((code) => entry[code] ?? [])];
  return [entry.word, ...texts.flatMap(({ title, also = [] }) => [title, ...also])].map(keyOf);
}

/** Makes a key from a spelling: case, plurals and the characters between words make no difference. */
function keyOf(name: string): string {
  return name
    .normalize('NFC')
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .map((part) => part.replace(/(?<=..)ies$/, 'y').replace(/(?<=..)s$/, ''))
    .join('');
}
