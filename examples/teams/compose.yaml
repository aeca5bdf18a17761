services:
  api:
    image: node:24
    working_dir: /app
    volumes: ['.:/app']
    command: npm start --workspace api
    ports: ['4000:4000']
    depends_on: [postgres]
    environment:
      PORT: 4000
      DATABASE_URL: postgres://teams:example@postgres:5432/teams
  postgres:
    image: postgres:17
    environment:
      POSTGRES_USER: teams
      POSTGRES_PASSWORD: example
