import { PG_OPTIONS } from '../../shared/pg-options.mjs';

export default { client: 'pg', connection: PG_OPTIONS };
