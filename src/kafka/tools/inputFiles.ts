import { fileReadError } from '../../base/jvm/exception';
import type { JsonNode } from '../../base/jvm/jsonNode';
import { JsonMappingError, type JsonMessageStyle, jsonInt } from '../../base/jvm/kafkaJson';
import { parseProperties } from '../../base/jvm/properties';
import { unreadableFile } from './javaExceptions';
import { adminOperationException, Thrown } from './thrown';
import type { ToolCall } from './tool';

/** Reads a properties file (Utils.loadProps). @throws Thrown if the file is missing or malformed */
export function loadProperties(context: ToolCall, path: string): ReadonlyMap<string, string> {
  const text = context.readFile(path, 'latin1');
  if (text === undefined) throw new Thrown(fileReadError(path));
  const parsed = parseProperties(text);
  if (!parsed.ok) throw new Thrown(parsed.error);
  return parsed.value;
}

/** Reads a text file (Utils.readFileAsString). @throws Thrown if the file cannot be read */
export function readTextFile(context: ToolCall, path: string): string {
  const text = context.readFile(path);
  if (text === undefined) throw new Thrown(unreadableFile(path));
  return text;
}

/** Runs `decode`. A JSON value of the wrong type becomes Jackson's JsonMappingException. @throws Thrown */
export function wrapJsonErrors<T>(decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    if (!(error instanceof JsonMappingError)) throw error;
    throw new Thrown({ exception: 'com.fasterxml.jackson.databind.JsonMappingException', message: error.message });
  }
}

/** Checks that the field "version" of a JSON file is 1 or missing. @throws Thrown, JsonMappingError */
export function requireJsonVersion(
  profile: ToolCall['profile'],
  fields: ReadonlyMap<string, JsonNode>,
  messageStyle: JsonMessageStyle,
): void {
  const node = fields.get('version');
  const version = node ? jsonInt(node, messageStyle) : 1;
  if (version !== 1) throw adminOperationException(profile, `Not supported version field value ${version}`);
}
