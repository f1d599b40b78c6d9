/**
 * Drivers for the regular builds of Firefox and WebKit, which Playwright cannot control. Both accept W3C WebDriver
 * commands: Firefox over Marionette, and WebKit over HTTP.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

export type Point = readonly [x: number, y: number];

export interface OtherBrowser {
  open(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  /** Evaluates an expression in the page. */
  evaluate(expression: string): Promise<unknown>;
  /** Clicks at one point, or drags through several. */
  stroke(points: readonly Point[]): Promise<void>;
  paste(): Promise<void>;
  /** Directs later commands to a tab that the page has opened. Returns false if there is none. */
  switchToNewTab(): Promise<boolean>;
  close(): Promise<void>;
}

const WINDOW = { width: 1280, height: 900 };
const PASTE_MODIFIER = process.platform === 'darwin' ? '\uE03D' : '\uE009';

/** Real mouse and keyboard input. `perform` sends WebDriver's command Perform Actions. */
function createInput(perform: (parameters: object) => Promise<unknown>): Pick<OtherBrowser, 'stroke' | 'paste'> {
  return {
    async stroke(points) {
      const [first, ...rest] = points.map(([x, y]) => ({
        type: 'pointerMove',
        x: Math.round(x),
        y: Math.round(y),
        duration: 0,
      }));
      const actions = [first, { type: 'pointerDown', button: 0 }, ...rest, { type: 'pointerUp', button: 0 }];
      await perform({ actions: [{ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions }] });
    },
    async paste() {
      const actions = ['keyDown', 'keyUp'].flatMap((type) => [PASTE_MODIFIER, 'v'].map((value) => ({ type, value })));
      await perform({ actions: [{ type: 'key', id: 'keys', actions }] });
    },
  };
}

/** Switches to a window handle other than the current one, if there is any. */
async function switchTab(current: unknown, all: unknown, switchTo: (parameters: object) => Promise<unknown>) {
  const handle = (all as readonly string[]).find((other) => other !== current);
  if (handle !== undefined) await switchTo({ handle });
  return handle !== undefined;
}

export interface Found {
  readonly name: 'Firefox' | 'WebKit';
  /** Null if the browser is not installed. */
  readonly launch: (() => Promise<OtherBrowser>) | null;
  /** The programs that must be installed. */
  readonly needs: string;
}

export function findOthers(): readonly Found[] {
  const firefox = onPath('firefox-esr', 'firefox');
  const driver = onPath('WebKitWebDriver');
  const screen = onPath('Xvfb');
  const display = process.env['DISPLAY'] !== undefined || screen !== null;
  return [
    {
      name: 'Firefox',
      launch: firefox === null ? null : () => launchFirefox(firefox),
      needs: 'firefox or firefox-esr',
    },
    {
      name: 'WebKit',
      launch: driver === null || !display ? null : () => launchWebKit(driver, screen),
      needs: 'WebKitWebDriver and a display or Xvfb',
    },
  ];
}

/** The page follows the browser's language, which follows the environment. */
const IN_ENGLISH = { ...process.env, LANGUAGE: 'en_US', LC_ALL: 'C.UTF-8' };

function onPath(...names: readonly string[]): string | null {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync) ?? null;
}

/** Polls until `look` returns a value or the program exits. */
async function appears<T>(program: ChildProcess, look: () => T | null | Promise<T | null>): Promise<T> {
  for (;;) {
    const seen = await look();
    if (seen !== null) return seen;
    if (program.exitCode !== null) throw new Error(`${program.spawnfile} ended with ${program.exitCode}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

async function ends(program: ChildProcess): Promise<void> {
  if (program.exitCode !== null || program.signalCode !== null) return;
  const ended = new Promise((resolve) => program.once('exit', resolve));
  program.kill();
  await ended;
}

/** Turns off Firefox's background requests, and sends any that remain to a local proxy. Loopback bypasses the proxy. */
function firefoxPreferences(proxyPort: number): string {
  return Object.entries({
    'marionette.port': 0,
    'app.normandy.enabled': false,
    'browser.region.update.enabled': false,
    'datareporting.healthreport.uploadEnabled': false,
    'dom.push.connection.enabled': false,
    'extensions.update.enabled': false,
    'media.gmp-manager.updateEnabled': false,
    'network.captive-portal-service.enabled': false,
    'network.connectivity-service.enabled': false,
    'network.proxy.allow_bypass': false,
    'network.proxy.failover_direct': false,
    'network.dns.disablePrefetch': true,
    'network.trr.mode': 5, // Turns off DNS over HTTPS.
    'network.proxy.type': 1,
    'network.proxy.http': '127.0.0.1',
    'network.proxy.http_port': proxyPort,
    'network.proxy.ssl': '127.0.0.1',
    'network.proxy.ssl_port': proxyPort,
  })
    .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
    .join('');
}

async function launchFirefox(path: string): Promise<OtherBrowser> {
  const profile = mkdtempSync(join(tmpdir(), 'lab-firefox-'));
  const proxy = await startRefusingServer();
  writeFileSync(join(profile, 'user.js'), firefoxPreferences(proxy.port));
  const program = spawn(path, ['--headless', '--marionette', '--no-remote', '--profile', profile], {
    stdio: 'ignore',
    env: IN_ENGLISH,
  });
  const chosen = join(profile, 'MarionetteActivePort');
  const port = await appears(program, () => (existsSync(chosen) && Number(readFileSync(chosen, 'utf8'))) || null);
  const marionette = new Marionette(connect(port, '127.0.0.1'));
  await marionette.command('WebDriver:NewSession', {});
  await marionette.command('WebDriver:SetWindowRect', WINDOW);
  return {
    ...createInput((parameters) => marionette.command('WebDriver:PerformActions', parameters)),
    open: (url) => marionette.command('WebDriver:Navigate', { url }),
    reload: () => marionette.command('WebDriver:Refresh', {}),
    evaluate: async (expression) => {
      const answer = await marionette.command('WebDriver:ExecuteScript', { script: `return ${expression}`, args: [] });
      return (answer as { readonly value: unknown }).value;
    },
    switchToNewTab: async () =>
      switchTab(
        ((await marionette.command('WebDriver:GetWindowHandle', {})) as { readonly value: string }).value,
        await marionette.command('WebDriver:GetWindowHandles', {}),
        (parameters) => marionette.command('WebDriver:SwitchToWindow', parameters),
      ),
    close: async () => {
      marionette.end();
      await ends(program);
      await proxy.close();
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

/**
 * A Marionette client. Messages are length-prefixed JSON: `[0, id, name, parameters]` for a request, and `[1, id,
 * error, result]` for its response.
 */
class Marionette {
  private readonly socket: Socket;
  private readonly waiting = new Map<number, (error: unknown, result: unknown) => void>();
  private received = Buffer.alloc(0);
  private id = 0;

  constructor(socket: Socket) {
    this.socket = socket;
    socket.on('data', (data: Buffer) => this.take(data));
  }

  command(name: string, parameters: object): Promise<unknown> {
    const id = ++this.id;
    const text = JSON.stringify([0, id, name, parameters]);
    this.socket.write(`${Buffer.byteLength(text)}:${text}`);
    return new Promise((resolve, reject) =>
      this.waiting.set(id, (error, result) =>
        error === null ? resolve(result) : reject(new Error(`${name}: ${JSON.stringify(error)}`)),
      ),
    );
  }

  end(): void {
    this.socket.destroy();
  }

  private take(data: Buffer): void {
    this.received = Buffer.concat([this.received, data]);
    for (;;) {
      const colon = this.received.indexOf(':');
      const end = colon + 1 + Number(this.received.subarray(0, colon).toString());
      if (colon < 0 || this.received.length < end) return;
      const message: unknown = JSON.parse(this.received.subarray(colon + 1, end).toString());
      this.received = this.received.subarray(end);
      if (!Array.isArray(message)) continue; // Skips the server's greeting.
      const [, id, error, result] = message as [number, number, unknown, unknown];
      this.waiting.get(id)?.(error, result);
    }
  }
}

const MINI_BROWSER = ['x86_64', 'aarch64'].flatMap((machine) =>
  ['4.1', '4.0', '6.0'].map((version) => `/usr/lib/${machine}-linux-gnu/webkit2gtk-${version}/MiniBrowser`),
);

/** `virtual` is the virtual display server to start if there is no display. */
async function launchWebKit(path: string, virtual: string | null): Promise<OtherBrowser> {
  const { DISPLAY } = process.env;
  const screen =
    DISPLAY === undefined && virtual !== null
      ? spawn(virtual, ['-displayfd', '1', '-nolisten', 'tcp'], { stdio: ['ignore', 'pipe', 'ignore'] })
      : null;
  const display =
    screen === null
      ? DISPLAY
      : await new Promise((resolve) => screen.stdout!.once('data', (n) => resolve(`:${n}`.trim())));
  const port = await freePort();
  const program = spawn(path, [`--port=${port}`], {
    stdio: 'ignore',
    // A virtual display has no accessibility bus and no GPU.
    env: { ...IN_ENGLISH, DISPLAY: String(display), NO_AT_BRIDGE: '1', WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
  });
  const ask = async (way: string, body: object | null, method = 'POST'): Promise<unknown> => {
    const answer = await fetch(`http://127.0.0.1:${port}/session${way}`, {
      method,
      ...(body === null ? {} : { body: JSON.stringify(body) }),
    });
    const { value } = (await answer.json()) as { readonly value: unknown };
    if (!answer.ok) throw new Error(`session${way}: ${JSON.stringify(value)}`);
    return value;
  };
  const binary = MINI_BROWSER.find(existsSync);
  const options = binary === undefined ? {} : { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } };
  await appears(program, () => fetch(`http://127.0.0.1:${port}/status`).catch(() => null));
  const { sessionId } = (await ask('', { capabilities: { alwaysMatch: options } })) as { readonly sessionId: string };
  await ask(`/${sessionId}/window/rect`, WINDOW);
  return {
    ...createInput((parameters) => ask(`/${sessionId}/actions`, parameters)),
    open: (url) => ask(`/${sessionId}/url`, { url }),
    reload: () => ask(`/${sessionId}/refresh`, {}),
    evaluate: (expression) => ask(`/${sessionId}/execute/sync`, { script: `return ${expression}`, args: [] }),
    switchToNewTab: async () =>
      switchTab(
        await ask(`/${sessionId}/window`, null, 'GET'),
        await ask(`/${sessionId}/window/handles`, null, 'GET'),
        (parameters) => ask(`/${sessionId}/window`, parameters),
      ),
    close: async () => {
      await ask(`/${sessionId}`, null, 'DELETE');
      await ends(program);
      if (screen !== null) await ends(screen);
    },
  };
}

async function startRefusingServer(): Promise<{ readonly port: number; close(): Promise<unknown> }> {
  const server = createServer((_request, response) => response.writeHead(403).end());
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    close: () => new Promise((resolve) => server.close(resolve).closeAllConnections()),
  };
}

async function freePort(): Promise<number> {
  const server = await startRefusingServer();
  await server.close();
  return server.port;
}
