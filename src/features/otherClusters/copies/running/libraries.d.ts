// Types for two libraries that read key stores. Only the parts that `stores.ts` uses are declared.

declare module 'jks-js' {
  type Entry = { readonly ca?: string; readonly cert?: string; readonly key?: string };
  export function toPem(store: Buffer, password?: string, keyPassword?: string): Record<string, Entry>;
}

declare module 'node-forge' {
  /** The library parses only RSA. Other keys and certificates are returned unparsed in `asn1`. */
  type Bag = {
    readonly type: string;
    readonly attributes: { readonly friendlyName?: readonly string[] };
    readonly cert?: unknown;
    readonly key?: unknown;
    readonly asn1?: unknown;
  };
  export const asn1: { fromDer(bytes: string): unknown; toDer(value: unknown): { getBytes(): string } };
  export const pem: { encode(message: { type: string; body: string }): string };
  export const pkcs12: { pkcs12FromAsn1(value: unknown, password: string): { safeContents: { safeBags: Bag[] }[] } };
  export const pki: {
    readonly oids: { readonly certBag: string };
    certificateToPem(certificate: unknown): string;
    privateKeyToPem(key: unknown): string;
  };
}
