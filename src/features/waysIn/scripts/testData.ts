import { english } from '../../../base/text/phrase';
import type { TestResult } from './testResult';

/** A result for `--format json`, with English sentences. */
export function resultData(result: TestResult) {
  const { path, failure, details, isDifference, golden, isUpdated, neededBashFor, profile, seed, runs } = result;
  return {
    file: path,
    passed: failure === undefined,
    reason: failure === undefined ? null : english(failure),
    golden: golden ?? null,
    updated: isUpdated === true,
    shell: neededBashFor === undefined ? 'built-in' : 'bash',
    neededBashFor: neededBashFor ?? null,
    profile: profile ?? null,
    // A seed may be too big for a number of JSON.
    seed: seed?.toString() ?? null,
    runs,
    diff: isDifference ? details : [],
    lastOutput: isDifference ? [] : details,
    realMs: Math.round(result.realMs),
    clusterMs: result.clusterMs,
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

function testCase({ path, profile, seed, failure, details, realMs }: TestResult): string {
  const name = xmlText(profile ? `${path} (${profile})` : path);
  const start = `    <testcase name="${name}" classname="${xmlText(path)}" time="${seconds(realMs)}"`;
  if (failure === undefined) return `${start}/>`;
  const message = xmlText(english(failure) + (seed === undefined ? '' : ` (--seed ${seed})`));
  return `${start}>\n      <failure message="${message}">${xmlText(details.join('\n'))}</failure>\n    </testcase>`;
}
