const secondsPerFrame = 5;
const rowHeight = 19;
const margin = 14;
const width = 80 * 8.45 + 2 * margin;

/**
 * An SVG that shows the screens of a terminal in turn. Without motion, it stays at the screen with the loss.
 * @param screens HTML with a `span` for each style
 */
export function animation(screens) {
  const frames = screens.map(rowsOf);
  const height = Math.max(...frames.map((rows) => rows.length)) * rowHeight + 2 * margin;
  const stillFrame = frames.length - 3;
  const groups = frames.map((rows, index) => {
    const texts = rows.map((row, at) => `<text x="${margin}" y="${margin + (at + 0.75) * rowHeight}">${row}</text>`);
    const style = `animation-delay:${index * secondsPerFrame}s${index === stillFrame ? ';--still:visible' : ''}`;
    return `<g style="${style}">\n${texts.join('\n')}\n</g>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
<title>kafka-lab</title>
<style>
text{font:14px "DejaVu Sans Mono",Menlo,Consolas,monospace;fill:#e6e6e6;white-space:pre}
g{visibility:hidden;animation:show ${frames.length * secondsPerFrame}s step-end infinite}
@keyframes show{0%{visibility:visible}${(100 / frames.length).toFixed(3)}%,100%{visibility:hidden}}
@media (prefers-reduced-motion){g{animation:none;visibility:var(--still,hidden)}}
</style>
<rect width="100%" height="100%" rx="6" fill="#1d2430"/>
${groups.join('\n')}
</svg>
`;
}

/** A span may go on in the next row, but each row of an SVG is an element of its own. */
function rowsOf(html) {
  const rows = [''];
  for (const [, style, text] of html.matchAll(/<span style="([^"]*)">([^<]*)<\/span>/g)) {
    const svgStyle = style.replaceAll('color:', 'fill:').replaceAll('opacity:', 'fill-opacity:');
    for (const [index, part] of text.split('\n').entries()) {
      if (index > 0) rows.push('');
      if (part) rows[rows.length - 1] += style ? `<tspan style="${svgStyle}">${part}</tspan>` : part;
    }
  }
  return rows;
}
