/**
 * A content security policy for a page that runs only its own script and style and loads nothing else.
 * @param codeSource the CSP source expression that allows the page's script and style, such as a nonce
 * @param connectSource the CSP source expression for the servers that the page may send requests to
 */
export function cspHeader(codeSource: string, connectSource: string): string {
  return (
    `default-src 'none'; script-src ${codeSource}; style-src ${codeSource}; connect-src ${connectSource}; ` +
    `img-src data:; base-uri 'none'; form-action 'none'`
  );
}
