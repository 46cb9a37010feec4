declare module 'virtual:ways' {
  export const ways: import('./way.ts').Ways;
}
