import { jsonNodeText } from './jacksonText';
import type { JsonNode } from './jsonNode';
import { parseJavaInt } from './numbers';

/** com.fasterxml.jackson.databind.JsonMappingException: a JSON value has the wrong type. */
export class JsonMappingError extends Error {}

/**
 * Type names in Kafka's messages. The older Scala classes (kafka.utils.json) say Int, the Java classes Integer. The
 * Java classes also put quotes around array types.
 */
export type JsonMessageStyle = 'scala' | 'java';

/** JsonValue.asJsonObject */
export function jsonFields(node: JsonNode): ReadonlyMap<string, JsonNode> {
  if (node.kind !== 'object') throw new JsonMappingError(`Expected JSON object, received ${jsonNodeText(node)}`);
  return node.fields;
}

/** JsonValue.asJsonArray */
export function jsonItems(node: JsonNode): readonly JsonNode[] {
  if (node.kind !== 'array') throw new JsonMappingError(`Expected JSON array, received ${jsonNodeText(node)}`);
  return node.items;
}

/** JsonObject.apply */
export function jsonField(fields: ReadonlyMap<string, JsonNode>, name: string): JsonNode {
  const field = fields.get(name);
  if (!field) throw new JsonMappingError(`No such field exists: \`${name}\``);
  return field;
}

/** DecodeJson.DecodeString */
export function jsonString(node: JsonNode): string {
  if (node.kind !== 'string') throw new JsonMappingError(`Expected \`String\` value, received ${jsonNodeText(node)}`);
  return node.value;
}

/** DecodeJson.DecodeInteger */
export function jsonInt(node: JsonNode, style: JsonMessageStyle): number {
  const parsed = node.kind === 'number' && node.type === 'int' ? parseJavaInt(node.text) : undefined;
  if (parsed?.kind !== 'number')
    throw new JsonMappingError(
      `Expected \`${style === 'scala' ? 'Int' : 'Integer'}\` value, received ${jsonNodeText(node)}`,
    );
  return parsed.value;
}

/** DecodeJson.decodeList */
export function jsonList<T>(node: JsonNode, style: JsonMessageStyle, decode: (item: JsonNode) => T): readonly T[] {
  if (node.kind !== 'array')
    throw new JsonMappingError(
      `Expected ${style === 'scala' ? 'JSON array,' : '`JSON array` value,'} received ${jsonNodeText(node)}`,
    );
  return node.items.map(decode);
}
