// commander imports five of Node's modules. In the site, it gets this object for each of them. No other code does.
// kafka-lab passes the arguments and the output functions to commander, and starts no programs through it. So it needs
// only an event emitter, and a process without settings.

class EventEmitter {
  /** @type {Map<string, ((...values: unknown[]) => void)[]>} */
  #listeners = new Map();

  /** @param {string} name @param {(...values: unknown[]) => void} listener */
  on(name, listener) {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), listener]);
    return this;
  }

  /** @param {string} name @param {unknown[]} values */
  emit(name, ...values) {
    for (const listener of this.#listeners.get(name) ?? []) listener.apply(this, values);
  }

  /** @param {string} name */
  listenerCount(name) {
    return this.#listeners.get(name)?.length ?? 0;
  }
}

module.exports = { EventEmitter, env: {}, stdout: {}, stderr: {} };
