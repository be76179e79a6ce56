import { kindOfSetting } from './knownSettings';

// This folder decides what kafka-lab stores of the settings, command lines and files that users give it. It stores what
// the simulation uses. Each function changes nothing in its own result, and that result replays to the same cluster.

/** Takes the place of a value that may be secret. It is valid in a properties file, in --add-config and as Base64. */
export const placeholder = 'hidden';

export type Setting = readonly [name: string, value: string];

const logLevel = /^(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL|OFF)$/;

/** A setting without a value that Kafka does not know or treats as a password, and without the logins of URLs. */
export function storedSetting(name: string, value: string): Setting {
  if (/^SCRAM-SHA-(?:256|512)$/.test(name)) return [name, storedScramValue(value)];
  const kind = kindOfSetting(name);
  if (kind === 'plain') return [name, withoutUrlLogins(value)];
  if (kind === 'password') return [name, value && placeholder];
  // Some releases refuse a name with other characters, so its placeholder has such characters too.
  if (!looksLikeSetting(name, value)) return [/^[\w.$-]*$/.test(name) ? placeholder : `(${placeholder})`, placeholder];
  // The name of a logger is no known setting.
  return [name, logLevel.test(value) ? value : value && placeholder];
}

/** `storedSetting` for all lines of a server.properties. */
export function storedSettings(settings: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(settings).map(([name, value]) => storedSetting(name, value)));
}

/** Java also reads other lines as settings, such as those of a private key, or a comment after a byte order mark. */
function looksLikeSetting(name: string, value: string): boolean {
  const hasValue = !/^=*$/.test(value);
  return (hasValue ? /^(?:\u00ef\u00bb\u00bf)?[\w.$-]+$/ : /^[a-z\d_-]+\.[a-z\d._-]+$/).test(name);
}

function storedScramValue(value: string): string {
  const [, start, password] = /^((?:iterations=-?\d*,)?password=)(.*)$/.exec(value) ?? [];
  return start === undefined ? placeholder : start + (password && placeholder);
}

const urlLogin = /:\/\/(?:(?!:\/\/)\S)*@/g;
const urlQuery = /(:\/\/(?:(?!:\/\/)[^\s?#])*[?#])\S+/g;
/** Such as "ann:secret@localhost:9092". A voter's "1@localhost:9093" has no colon before the @. */
const addressLogin = /(?<=^|[\s,=])[^\s,=:@/]+:(?!\/\/)[^\s,]{0,500}@(?=[\w.-]+:\d)/g;

/** A text without the user, the password and the query of each URL or address in it. */
export function withoutUrlLogins(text: string): string {
  if (!text.includes('@') && !text.includes('://')) return text;
  return text
    .replace(urlLogin, `://${placeholder}@`)
    .replace(urlQuery, `$1${placeholder}`)
    .replace(addressLogin, `${placeholder}:${placeholder}@`);
}

/** Whether Kafka keeps settings in this znode. All other znodes are the user's data. */
export function isZnodeOfSettings(path: string): boolean {
  return /\/config\/(?:topics|brokers|users|clients|ips|client-metrics)\//.test(path);
}

export function storedZnodeData(path: string, data: string): string {
  return isZnodeOfSettings(path) ? storedZnodeSettings(data) : data;
}

/** A text with a znode's JSON, such as {"version":1,"config":{"retention.ms":"1"}}, with its stored settings. */
export function storedZnodeSettings(text: string): string {
  return text.replace(/"config"\s*:\s*\{(?:"(?:[^"\\]|\\.)*"|[^"}])*/g, (settings) =>
    settings.replace(/"([^"\\]*)"(\s*:\s*)"((?:[^"\\]|\\.)*)"/g, (_, name: string, colon: string, value: string) => {
      const [storedName, storedValue] = storedSetting(name, value);
      return `"${storedName}"${colon}"${storedValue}"`;
    }),
  );
}

/** A request of Kafka's protocol as JSON, without the passwords in its lists of settings. */
export function storedRequestBody(body: string): string {
  const storedConfig = (config: { readonly name: string; readonly value: string | null }) => {
    if (config.value === null) return config;
    const [name, value] = storedSetting(config.name, config.value);
    return { ...config, name, value };
  };
  return JSON.stringify(JSON.parse(body), (key, value) => (key === 'configs' ? value.map(storedConfig) : value));
}
