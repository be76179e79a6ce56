import { toBytes, toText } from '../../../../base/bytes';
import { storedFile, storedInput } from '../../../../base/secrets/storedFiles';
import { storedWords } from '../../../../base/secrets/storedWords';
import type { CallReader } from '../../../../base/typedCall';
import { commandOf, type Move } from './moves';

/** A move with only what the simulation has used of its words, its input and its files. */
export function storedMove({
  words,
  input,
  files,
  from,
  deadline,
  wasRefused,
  keepsEmptyServers,
  hadNewEffect,
}: Move): Move {
  if (wasRefused) return { words: storedWords(words), wasRefused };
  const storedFiles = Object.entries(files ?? {}).map(([path, content]) => [
    path,
    toText(storedFile(words, path, toBytes(content, 'base64')), 'base64'),
  ]);
  return {
    words: storedWords(words),
    ...(input && { input: toText(storedInput(words, toBytes(input, 'base64')), 'base64') }),
    ...(storedFiles.length > 0 && { files: Object.fromEntries(storedFiles) }),
    ...(from && { from }),
    ...(deadline && { deadline }),
    ...(keepsEmptyServers && { keepsEmptyServers }),
    ...(hadNewEffect && { hadNewEffect }),
  };
}

/**
 * The moves for a trainer. A refused command loses its arguments, because any word of it could be a password. The other
 * moves are cleaned again, because an older kafka-lab may have recorded them.
 */
export function handedInMoves(moves: readonly Move[], readCall: CallReader): readonly Move[] {
  return moves.map((move) => storedMove(move.wasRefused ? { ...move, words: commandOf(move.words, readCall) } : move));
}
