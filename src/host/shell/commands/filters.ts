/**
 * The programs of just-bash that may work on an input that is still growing. 'alone': each line gives its output
 * whatever came before it. 'in order': more input only adds to the output, so the program can run again on all input.
 */
export const filters: Readonly<Record<string, 'alone' | 'in order'>> = {
  cat: 'in order',
  expand: 'alone',
  nl: 'in order',
  rev: 'alone',
  strings: 'alone',
};
