import type { Command } from 'commander';
import { optionHelp } from '../kafka/parsing/toolSyntax';
import { toolSyntaxes } from '../kafka/tools/readToolCall';
import { readingProgram } from './readOwnCall';

/** What the definitions of a command say about one of its options. @param name kafka-lab, or a tool of Kafka */
export function helpOfOption(name: string, argv: readonly string[], option: string): readonly string[] {
  const syntax = toolSyntaxes[name];
  if (syntax) return optionHelp(syntax(), option);
  const helpIn = ({ options, commands }: Command): readonly string[] => [
    ...options.filter(({ long }) => long === option).map(({ flags, description }) => `${flags} ${description}`),
    ...commands.flatMap(helpIn),
  ];
  return helpIn(readingProgram(argv));
}
