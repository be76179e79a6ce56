import { english, type Phrase } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import { callersOf, mainFindingOf, nameWithLine, notesOn, reportOf, withVisibleBytes } from './failureReport';
import type { TestResult } from './testResult';
import { type Finding, placeText } from './verdict';

/** A result for `--format json`, with English sentences. */
export function resultData(result: TestResult) {
  const { path, failure, errors = [], diff = [], lastOutput = [], golden, isUpdated, profile, seed, runs } = result;
  return {
    file: path,
    passed: failure === undefined,
    reason: failure === undefined ? null : english(failure.reason),
    failure: failure === undefined ? null : findingData(mainFindingOf(result)),
    errors: errors.map((error) => ({
      name: error.name,
      expected: error.isExpected || isUpdated === true,
      ...findingData(error),
    })),
    notes: notesOn(result).map(english),
    asserts: result.assertCount ?? 0,
    golden: golden ?? null,
    updated: isUpdated === true,
    shell: result.isInBash ? 'bash' : 'built-in',
    profile: profile ?? null,
    // A seed may be too big for a number of JSON.
    seed: seed?.toString() ?? null,
    runs,
    diff: diff.flatMap(({ place, lines }) => [
      ...(place ? [`  ${placeText(place)}: $ ${place.command}`] : []),
      ...lines.map(withVisibleBytes),
    ]),
    lastOutput: lastOutput.map(withVisibleBytes),
    realMs: Math.round(result.realMs),
    clusterMs: result.clusterMs,
  };
}

function findingData({ place, message, hint, clusterProblem }: Finding) {
  const textOf = (phrase: Phrase | undefined) => (phrase === undefined ? null : english(phrase));
  return {
    file: place?.file ?? null,
    line: place?.line ?? null,
    command: place?.command ?? null,
    calledFrom: place ? callersOf(place).map(placeText) : [],
    error: textOf(message),
    hint: textOf(hint),
    cluster: textOf(clusterProblem),
  };
}

/** Any report of JUnit may be replaced. */
export const junitMark = '<testsuite';

const escapes: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** XML has no way to write most control characters. */
function xmlText(text: string): string {
  return text.replace(/[&<>"]|(?![\t\n])\p{Cc}|[\p{Cs}\ufffe\uffff]/gu, (character) => escapes[character] ?? '\ufffd');
}

const seconds = (ms: number): string => (ms / 1000).toFixed(3);

export function junitXml(results: readonly TestResult[]): string {
  const failures = results.filter(({ failure }) => failure).length;
  const time = seconds(results.reduce((sum, { realMs }) => sum + realMs, 0));
  const totals = `name="kafka-lab test" tests="${results.length}" failures="${failures}" errors="0" time="${time}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${totals}>`,
    `  <testsuite ${totals}>`,
    ...results.map(testCase),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

function testCase(result: TestResult): string {
  const { path, profile, seed, failure, realMs } = result;
  const name = xmlText(profile ? `${path} (${profile})` : path);
  // Jenkins takes what follows the last dot for the class, and the rest for its package.
  const className = xmlText(
    path
      .replace(/\.\w+$/, '')
      .replaceAll('.', '_')
      .replace(/[\\/]+/g, '.')
      .replace(/^\./, ''),
  );
  const { file = path, line } = failure?.place ?? {};
  const fileName = xmlText(file.replaceAll(currentHost().paths.sep, '/'));
  const place = `file="${fileName}"${line === undefined ? '' : ` line="${line}"`}`;
  const start = `    <testcase name="${name}" classname="${className}" ${place} time="${seconds(realMs)}"`;
  if (failure === undefined) return `${start}/>`;
  const message = english(failure.reason) + (seed === undefined ? '' : ` (--seed ${seed})`);
  // GitLab shows only the body.
  const body = [`${nameWithLine(result)}: ${message}`, ...reportOf(result, english).map(({ text }) => text)].join('\n');
  return `${start}>\n      <failure message="${xmlText(message)}">${xmlText(body)}</failure>\n    </testcase>`;
}
