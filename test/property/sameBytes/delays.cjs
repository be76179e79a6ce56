// Preloaded into our processes: stalls them at random, at their start and when they read the real time.
const cell = new Int32Array(new SharedArrayBuffer(4));
const { now } = Date;

function stall(chance, maxMs) {
  if (Math.random() < chance) Atomics.wait(cell, 0, 0, Math.random() * maxMs);
}

stall(0.3, 200);
Date.now = () => {
  stall(0.01, 60);
  return now();
};
