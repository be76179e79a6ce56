import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../property/console';
import { commandsPage, toolForms } from './commandsPage';
import { toolOptionsPage } from './toolOptionsPage';

test('docs/reference/commands.md matches the help texts (npm run generate writes it)', async () => {
  const page = commandsPage();
  expect(page).not.toContain('undefined');
  await expect(page).toMatchFileSnapshot('../../docs/reference/commands.md');
});

test('docs/reference/tool-options.md matches the help texts (npm run generate writes it)', async () => {
  const page = await toolOptionsPage();
  expect(page).not.toContain('undefined');
  await expect(page).toMatchFileSnapshot('../../docs/reference/tool-options.md');
});

test("the page's examples of Kafka's tools work", async () => {
  const console = new Console();
  onTestFinished(() => console.remove());
  await console.ok('kafka-lab init --seed 7');
  for (const form of toolForms) {
    const { out, err } = await console.expectExit(0, `${form} --bootstrap-server localhost:9092`, 'tea\n');
    expect(out + err, form).not.toMatch(/Error|Exception/);
  }
});
