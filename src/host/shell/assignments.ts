import { unlessThrown } from '../../base/unlessFailed';
import { keyOf, type Place, splitSubscript, store } from './arithmetic';
import type { Context } from './context';
import { CommandError, LineError, WrongSyntax } from './errors';
import { type Element, expandElements, expandSubscript, expandText } from './expansion';
import { noteStored } from './leads';
import { parameterNamed } from './parameters';
import type { Assignment } from './syntax';
import { isVariableName } from './variables';

/** The variable or element that a command's argument names, such as `a[$key]`. Undefined if it names none. */
export async function placeNamed(context: Context, text: string): Promise<Place | undefined> {
  const place = splitSubscript(text);
  if (!isVariableName(place.name)) return undefined;
  if (place.subscript === undefined) return place;
  // A key that is already expanded may have a single quote or bracket.
  const parameter = unlessThrown(WrongSyntax, () => parameterNamed(context, text));
  return parameter ? { name: place.name, subscript: await expandSubscript(context, parameter.subscript) } : place;
}

/** Like `placeNamed`. @throws CommandError */
export async function requirePlace(context: Context, text: string, exitCode = 1): Promise<Place> {
  const place = await placeNamed(context, text);
  if (!place) throw new CommandError(`\`${text}': not a valid identifier`, exitCode);
  return place;
}

/** Runs `name=value` or `name=(...)`. */
export async function assign(context: Context, { name, subscript, value, append }: Assignment): Promise<void> {
  const [first] = value;
  if (first?.type !== 'Array') {
    const text = await expandText(context, value, 'value');
    store(context, { name, subscript: await expandSubscript(context, subscript) }, text, { append });
  } else if (subscript) throw new LineError(`${name}: cannot assign list to array member`);
  else assignArray(context, name, await expandElements(context, first.elements), { append });
}

export function assignArray(
  context: Context,
  name: string,
  elements: readonly Element[],
  { append }: { append: boolean },
): void {
  const { variables } = context.state;
  const variable = variables.change(name);
  variable.isAssigned = true;
  if (!append) variable.values = new Map();
  noteStored(context, name, { isPart: append });
  if (variable.kind === 'associative') {
    for (const { subscript, value, ...how } of withKeys(elements)) {
      if (subscript === undefined)
        throw new LineError(`${name}: ${value}: must use subscript when assigning associative array`);
      store(context, { name, subscript }, value, how);
    }
    return;
  }
  variable.kind = 'indexed';
  let next = variables.nextIndex(name);
  for (const { subscript, value, ...how } of elements) {
    const key = subscript === undefined ? String(next) : (keyOf(context, { name, subscript }) ?? subscript);
    store(context, { name, subscript: key }, value, how);
    next = BigInt(key) + 1n;
  }
}

/** An associative array may be written as `(key value key value)`. */
function withKeys(elements: readonly Element[]): readonly Element[] {
  if (elements[0]?.subscript !== undefined) return elements;
  const keys = elements.filter((_, index) => index % 2 === 0);
  return keys.map((key, index) => ({ subscript: key.value, value: elements[2 * index + 1]?.value ?? '' }));
}
