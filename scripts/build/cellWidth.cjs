// Stands for string-width in cli-table3, so that a cell has the width that the rest of the program measures. Like
// `displayWidth`, it loads the library only for a text that is not ASCII.
// @ts-nocheck: the build resolves an ES module for `require`.
module.exports = (text) => (/^[ -~]*$/.test(text) ? text.length : require('fast-string-width').default(text));
