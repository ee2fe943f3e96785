// Takes the README's first picture from ./run: node e2e/example.mjs LINK FILE [PAGE] [phone]
import { goTo, launch, SIZES } from './browser.mjs';

const [link, file, place = 'services', size = 'desk'] = process.argv.slice(2);
const browser = await launch();
const page = await browser.newPage({ viewport: SIZES[size], locale: 'en' });
await page.goto(link);
await page.waitForSelector('#menu', { state: 'attached' });
await goTo(page, place);
await page.screenshot({ path: file });
await browser.close();
