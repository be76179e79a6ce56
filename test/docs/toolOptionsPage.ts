import { defaultProfileId, profiles } from '../../src/base/profiles/profiles';
import { missingToolMessage, tools } from '../../src/kafka/tools/registry';
import { Console } from '../property/console';

/** These scripts have no --help, or would act on it. */
const scriptForms = {
  'kafka-server-start': '[-daemon] server.properties [--override NAME=VALUE]...',
  'kafka-server-stop': '[--process-role=broker|controller] [--node-id=ID]',
  'zookeeper-server-start': '[-daemon] zookeeper.properties',
  'zookeeper-server-stop': '',
  'zookeeper-shell': 'HOST:PORT [COMMAND [ARGUMENT...]]',
  'kafka-run-class': 'CLASS [ARGUMENT...]',
};

/** The table of a tool's options, or its usage line and those of its subcommands. */
async function syntaxOf(console, command, line = `${command} --help`) {
  const { out, err } = await console.run(line);
  const help = (out + err).replaceAll(/ +$/gm, '');
  const table = /^Option .*Description\n.*\n([\s\S]*)/m.exec(help)?.[1];
  if (table)
    return table
      .trimEnd()
      .replaceAll(/^--(?:help|version) .*\n?/gm, '')
      .trimEnd();
  const usage = /^usage: ([\s\S]*?)\n\n/m.exec(help)?.[1];
  if (!usage) return undefined;
  const forms = [usage.replace(/^\S+/, command.split(' ')[0]).replaceAll(/^ +/gm, '    ')];
  for (const name of help.match(/(?<=^ {4})[a-z][\w-]*/gm) ?? [])
    forms.push(await syntaxOf(console, `${command} ${name}`));
  return forms.join('\n');
}

/** The syntax of each tool, by the releases that have it. */
async function syntaxesByRelease() {
  const syntaxes = new Map(Object.keys(tools).map((tool) => [tool, new Map()]));
  const console = new Console();
  try {
    for (const profile of Object.values(profiles)) {
      await console.ok(`kafka-lab init --force --seed 7 --profile ${profile.id}`);
      for (const [tool, byRelease] of syntaxes) {
        if (tool in scriptForms || missingToolMessage(tool, profile)) continue;
        // An old tool without --help prints its options if it gets no argument.
        byRelease.set(profile.toolVersion, (await syntaxOf(console, tool)) ?? (await syntaxOf(console, tool, tool)));
      }
    }
  } finally {
    console.remove();
  }
  return syntaxes;
}

const shownRelease = profiles[defaultProfileId].toolVersion;

/** A table's descriptions name options too, so only the beginnings of its rows count. */
function optionsIn(syntax) {
  const isTable = /^(?:\* )?--/.test(syntax);
  return [...new Set(syntax.match(isTable ? /(?<=^(?:\* )?)--[\w.-]+/gm : /--[\w.-]+/g))];
}

function differenceOf(syntax, shown) {
  const onlyIn = (one, other, verb) => {
    const options = optionsIn(one).filter((option) => !optionsIn(other).includes(option));
    return options.length === 0 ? [] : [`${verb} ${options.map((option) => `\`${option}\``).join(', ')}`];
  };
  return [...onlyIn(shown, syntax, 'without'), ...onlyIn(syntax, shown, 'with')].join('; ');
}

function sectionOf(tool, byRelease) {
  const shown = byRelease.get(shownRelease) ?? [...byRelease.values()].at(-1) ?? `${tool} ${scriptForms[tool]}`.trim();
  const differences = [...byRelease].flatMap(([release, syntax]) => {
    const difference = differenceOf(syntax, shown);
    return difference ? [`- Kafka ${release}: ${difference}`] : [];
  });
  return [`## ${tool}`, '', '```text', shown, '```', '', ...(differences.length > 0 ? [...differences, ''] : [])];
}

/** The text of docs/reference/tool-options.md. */
export async function toolOptionsPage() {
  return [
    "# Options of Kafka's tools",
    '',
    `These are the options of Kafka ${shownRelease}, or of the last release that has the tool.`,
    'A list below them says where another release differs.',
    "[Commands](commands.md#kafkas-tools) has each tool's purpose, and examples.",
    'A `*` marks a required option. The help texts are the source of this page. `npm run generate` writes it.',
    '',
    ...[...(await syntaxesByRelease())].flatMap(([tool, byRelease]) => sectionOf(tool, byRelease)),
  ].join('\n');
}
