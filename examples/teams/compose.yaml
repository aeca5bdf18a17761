services:
  api:
    image: node:26
    working_dir: /app
    volumes: ['.:/app']
    command: npm start --workspace api
    ports: ['4000:4000']
    depends_on: [postgres]
    env_file: .env.example
  postgres:
    image: postgres:17
    environment:
      POSTGRES_USER: teams
      POSTGRES_PASSWORD: example
