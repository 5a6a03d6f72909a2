// The parts that this package uses of the plain modules in api/src/main/pages/shared/.

declare module '*/shared/reconnect.js' {
  export interface Cause {
    error?: unknown;
    reason?: string;
    offline?: boolean;
    urls: string[];
  }

  export class Reconnector<Connection> {
    constructor(options: {
      urls: string | string[];
      nodesPath?: string;
      discovered?: string[];
      maxOfflineMs?: number;
      ticket?: string;
      on: Record<string, (event: never) => void>;
      create(urls: string[]): Promise<Connection>;
      stream(): MediaStream;
      shouldRetry(cause: Cause): boolean | undefined;
      onTicket(ticket: string): void;
      onWaiting?(isWaiting: boolean): void;
      onTransfer?(channel: string, ticket: string | undefined): void;
      onConnected(connection: Connection): void;
      onReconnecting(): void;
      onEnded(cause: Cause): void;
    });
    readonly connection: Connection | null;
    readonly isConnected: boolean;
    close(): Promise<void>;
  }
}

declare module '*/shared/e2ee.js' {
  export interface Status {
    connectionId: string;
    kind: 'audio' | 'video';
    sending: boolean;
    error: string | null;
  }

  export const isSupported: boolean;
  export function randomSecret(): string;

  export class Encryption {
    static create(secret: string, options: { onStatus(status: Status): void; workerSource(): Promise<string> }): Promise<Encryption>;
    setSecrets(...secrets: string[]): void;
    protect(connection: object): void;
    encryptMessage(connectionId: string, data: Uint8Array): Promise<Uint8Array>;
    decryptMessage(connectionId: string, data: Uint8Array): Promise<Uint8Array>;
    close(): void;
  }
}

declare module '*/shared/names.js' {
  export function nameOf(member: object): string;
}
