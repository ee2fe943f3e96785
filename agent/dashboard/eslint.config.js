// The recommended rules; packaging/pool/lint says for which files.
import eslint from '@eslint/js';
import { config, configs } from 'typescript-eslint';

export default config(eslint.configs.recommended, configs.recommended);
