// Plots the samples of `networks` as SVG: a row for each case, a panel for each figure.
import { View } from './networks-figures.mjs';

const WIDTH = 220, HEIGHT = 80, COLUMN = WIDTH + 20, ROW = HEIGHT + 70;
const COLORS = { Starling: '#0b62d6', direct: '#d9730d', 'second viewer': '#2b8a3e' };
const PANELS = Object.entries({
  'concealed audio, %': (view, ...span) => view.concealedPercent(...span),
  'audio delay, ms': (view, ...span) => view.delayMs(...span),
  'audio, kbit/s': (view, ...span) => view.kbps('audio', ...span),
  'video, kbit/s': (view, ...span) => view.kbps('video', ...span),
  'frames/s': (view, ...span) => view.fps(...span),
  'video width': (view, ...span) => view.width(...span),
});

function panel(views, [title, figure], column) {
  const [{ start, end, call }] = views, x = (second) => WIDTH * (second - start) / (end - start);
  const lines = views.map((view) => view.samples(start + 1, end).map(({ second }) => [second, figure(view, second - 1, second)]).filter(([, y]) => Number.isFinite(y)));
  const top = Math.ceil(Math.max(1, ...lines.flat().map(([, y]) => y)));
  const points = (line) => line.map(([second, y]) => `${x(second).toFixed(1)},${(HEIGHT * (1 - y / top)).toFixed(1)}`).join(' ');
  return `<g transform="translate(${column * COLUMN} 24)"><text y="-4">${title}: 0 to ${top}</text>
<rect x="${x(0)}" width="${x(call.seconds) - x(0) || 1}" height="${HEIGHT}" fill="#ddd"/><rect width="${WIDTH}" height="${HEIGHT}" fill="none" stroke="#999"/>
${[...new Set([0, call.seconds, end])].map((second) => `<text x="${x(second)}" y="${HEIGHT + 14}" text-anchor="middle">${second} s</text>`).join('')}
${lines.map((line, i) => `<polyline points="${points(line)}" fill="none" stroke="${COLORS[views[i].title]}"/>`).join('\n')}</g>`;
}

export function plot(calls) {
  const rows = calls.flatMap((call, i) => (call.direct ? [] : [[call, ...calls[i + 1]?.direct ? [calls[i + 1]] : []].flatMap(View.allOf)]));
  const row = (views, i) => `<g transform="translate(10 ${20 + i * ROW})"><text font-weight="bold">${views[0].call.name} in ${views[0].call.engine}:
 ${views.map(({ title }) => `<tspan fill="${COLORS[title]}">${title}</tspan>`).join(', ')}</text>${PANELS.map((one, column) => panel(views, one, column)).join('')}</g>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${PANELS.length * COLUMN + 10}" height="${rows.length * ROW}" font-family="sans-serif" font-size="12">
<rect width="100%" height="100%" fill="white"/>${rows.map(row).join('\n')}</svg>\n`;
}
