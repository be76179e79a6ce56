import { readProperties } from './propertiesFile';
import { Thrown } from './thrown';
import type { ToolContext } from './tool';

/** Reads a properties file (Utils.loadProps). @throws Thrown if it is missing or malformed */
export function loadProperties(context: ToolContext, path: string): ReadonlyMap<string, string> {
  const read = readProperties(context, path);
  if ('thrown' in read) throw new Thrown(read.thrown);
  return read.properties;
}
