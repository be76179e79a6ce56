/** Something that only the computer has, and that a box refuses. */
export type Need =
  | { readonly kind: 'read' | 'write'; readonly path: string }
  | { readonly kind: 'program'; readonly name: string }
  | { readonly kind: 'network' | 'user' };
