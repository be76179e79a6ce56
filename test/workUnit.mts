// The speed of a shared machine can halve within an hour. So the cost of a test is its processor time, divided by that
// of a fixed piece of work in the same run.

/** A unit has this many pieces. It takes about a second on the Xeon in a usual hour. */
const piecesPerUnit = 60;

/** Like the simulation, it builds many small objects and texts. A change here changes the meaning of each stored cost. */
function doPiece(): void {
  for (let round = 0; round < 40; round++) {
    const rows = Array.from({ length: 400 }, (_, id) => ({ name: `topic-${(id * 7919) % 401}`, isr: [id, 2, 3] }));
    const byName = new Map<string, unknown>(JSON.parse(JSON.stringify(rows)).map((row) => [row.name, row]));
    [...byName.keys()].sort();
  }
}

/** Measures pieces all through a run. */
export class WorkUnit {
  private readonly piecesMicroseconds: number[] = [];

  measurePiece(): void {
    const before = process.cpuUsage();
    doPiece();
    const { user, system } = process.cpuUsage(before);
    this.piecesMicroseconds.push(user + system);
  }

  /** The median leaves out the first pieces, which V8 still compiles, and those with a large garbage collection. */
  get seconds(): number {
    while (this.piecesMicroseconds.length < 9) this.measurePiece();
    const sorted = this.piecesMicroseconds.toSorted((one, other) => one - other);
    return (sorted[sorted.length >> 1]! * piecesPerUnit) / 1e6;
  }
}
